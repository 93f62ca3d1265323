# Builds samples/Web. Replace it with your own project.
# From the repository root: docker build -f deploy/docker/Dockerfile -t shop:v1 .
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /source
COPY . .
RUN dotnet publish samples/Web -c Release -o /app
# The CLI, for administration and repairs inside the container. In your own repository, install it from your package feed instead:
#   RUN dotnet tool install Failover.Cli --tool-path /cli
RUN dotnet publish src/Failover.Cli -c Release -o /cli

FROM mcr.microsoft.com/dotnet/aspnet:11.0
WORKDIR /app
COPY --from=build /app .
COPY --from=build /cli /cli
ENV PATH=/cli:$PATH
# The non-root user must own the volume's mount point.
RUN mkdir /data && chown $APP_UID /data
# Change this before the first start: data directories and certificates are bound to it.
ENV Failover__ClusterId=failover
ENV Failover__DataDirectory=/data \
    Failover__ListenAddress=*:7101
USER $APP_UID
VOLUME /data
EXPOSE 8080 7101
ENTRYPOINT ["dotnet", "Web.dll"]
